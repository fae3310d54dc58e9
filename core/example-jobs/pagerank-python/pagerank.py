from math import fsum

from mrjob.job import MRJob
from mrjob.protocol import TextProtocol
from mrjob.step import MRStep

ROUNDS = 5


class PageRank(MRJob):
    INPUT_PROTOCOL = TextProtocol
    OUTPUT_PROTOCOL = TextProtocol

    # A page shares its rank among its
    # links, and sends itself the links.
    def share(self, page, record):
        record = record.rstrip()
        rank, _, to = record.partition("\t")
        yield page, to
        links = to.split(",") if to else []
        for link in links:
            part = float(rank) / len(links)
            yield link, part

    def add(self, page, values):
        parts = [0.15]
        to = ""
        for value in values:
            if isinstance(value, str):
                to = value
            else:
                parts.append(0.85 * value)
        # Unlike +, fsum gives the same sum
        # for any order of the values.
        rank = fsum(parts)
        yield page, f"{rank:.2f}\t{to}"

    def steps(self):
        step = MRStep(
            mapper=self.share,
            reducer=self.add,
        )
        return [step] * ROUNDS


if __name__ == "__main__":
    PageRank.run()
