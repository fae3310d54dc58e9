import re
from math import fsum

from mrjob.job import MRJob
from mrjob.protocol import TextProtocol
from mrjob.step import MRStep

ROUNDS = 5
ROW = re.compile(
    r'([^\t"]+?) *\t *([\d.eE+-]+)'
    r' *(?:\t([^\s";|]+))?'
)
FORM = "write page, tab, rank, tab, b,c"


class PageRank(MRJob):
    INPUT_PROTOCOL = TextProtocol
    OUTPUT_PROTOCOL = TextProtocol

    # A page shares its rank among its
    # links, and sends itself the links.
    def share(self, page, record):
        row = f"{page}\t{record or ''}"
        if not row.strip():
            return
        found = ROW.fullmatch(row.strip())
        if not found:
            raise ValueError(FORM)
        page, rank, to = found.groups("")
        yield page, to
        links = re.findall("[^,]+", to)
        for link in links:
            part = float(rank) / len(links)
            yield link, part

    def add(self, page, values):
        parts = [0.15]
        rows = []
        for value in values:
            if isinstance(value, str):
                rows.append(value)
            else:
                parts.append(0.85 * value)
        if len(rows) > 1:
            why = f"{page} has several rows"
            raise ValueError(why)
        to = rows[0] if rows else ""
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
