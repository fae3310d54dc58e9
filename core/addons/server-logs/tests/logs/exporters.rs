//! Writes lines in the layouts of the tools that export logs.

/// A line as a collector holds it.
#[derive(Clone)]
pub(crate) struct Entry {
    pub(crate) host: String,
    /// Milliseconds since 10:00 UTC on 5 March 2024.
    pub(crate) at: u64,
    pub(crate) line: String,
}

pub(crate) struct Exporter {
    pub(crate) name: &'static str,
    /// The whole file, with `$records`.
    frame: &'static str,
    record: &'static str,
    separator: &'static str,
}

const fn lines(name: &'static str, record: &'static str) -> Exporter {
    Exporter { name, frame: "$records\n", record, separator: "\n" }
}

const fn table(name: &'static str, frame: &'static str, record: &'static str) -> Exporter {
    Exporter { name, frame, record, separator: "\r\n" }
}

const fn document(name: &'static str, frame: &'static str, record: &'static str) -> Exporter {
    Exporter { name, frame, record, separator: "," }
}

pub(crate) const EXPORTERS: [Exporter; 24] = [
    lines("compose", "$host  | $line"),
    lines("kubectl", "[pod/$host/raft] $iso $line"),
    lines("stern", "$host raft $line"),
    lines("stern -A -t", "prod $host raft $iso $line"),
    lines("stern --timestamps=short", "$host raft 03-05 $clock $line"),
    lines(
        "stern -o json",
        r#"{"message":$json,"nodeName":"box","namespace":"prod","podName":"$host","containerName":"raft"}"#,
    ),
    lines("journalctl", "Mar 05 $clock $host store[71]: $line"),
    lines("syslog", "Mar  5 $clock $host store: $line"),
    lines("journalctl -o short-full", "Tue 2024-03-05 $clock GMT $host store[71]: $line"),
    lines(
        "journalctl -o json",
        r#"{"MESSAGE":$json,"_HOSTNAME":"$host","__REALTIME_TIMESTAMP":"$ms000","SYSLOG_IDENTIFIER":"store"}"#,
    ),
    lines(
        "journalctl -o json-pretty",
        "{\n\t\"__REALTIME_TIMESTAMP\" : \"$ms000\",\n\t\"MESSAGE\" : $json,\n\t\"_HOSTNAME\" : \"$host\"\n}",
    ),
    lines("logcli", r#"2024-03-05T$clockZ {instance="$host", stream="stderr"}   $line"#),
    lines("logcli -o jsonl", r#"{"labels":{"container":"$host"},"line":$json,"timestamp":"$iso"}"#),
    lines("aws logs tail", "2024-03-05T$clock.$milli000+00:00 $host $line"),
    table(
        "CloudWatch Insights",
        "@timestamp,@message,@logStream\n$records",
        "2024-03-05 $clock.$milli,$csv,$host",
    ),
    table("CloudWatch events", "timestamp,message,logStreamName\n$records", "$ms,$csv,$host"),
    table(
        "Grafana's inspector",
        "\"labels\",\"Time\",\"Line\",\"tsNs\",\"id\"\r\n$records",
        r#""{""job"":""raft"",""pod"":""$host""}",2024-03-05 $clock,$csv,$ms000000,a_1"#,
    ),
    table(
        "Grafana for Excel",
        "\u{feff}sep=;\r\nDate;Line;instance;host\r\n$records",
        "$iso;$csv;collector;$host",
    ),
    document(
        "Grafana's JSON",
        "[$records]",
        r#"{"line":$json,"timestamp":"$ms000000","fields":{"app":"raft","pod":"$host"}}"#,
    ),
    document(
        "a pretty array",
        "[$records\n]\n",
        "\n  {\n    \"@timestamp\": \"$iso\",\n    \"@message\": $json,\n    \"@logStream\": \"$host\"\n  }",
    ),
    document(
        "parsed messages",
        "[$records\n]",
        "\n{\"@timestamp\": \"2024-03-05 $clock.$milli\", \"@message\": $object, \"@logStream\": \"$host\"}",
    ),
    document(
        "Loki's API",
        r#"{"status":"success","data":{"resultType":"streams","result":[$records],"stats":{}}}"#,
        r#"{"stream":{"pod":"$host"},"values":[["$ms000000",$json]]}"#,
    ),
    document(
        "filter-log-events",
        "{\n \"events\": [$records\n ],\n \"searchedLogStreams\": []\n}",
        "\n  {\n   \"logStreamName\": \"$host\",\n   \"timestamp\": $ms,\n   \"message\": $json\n  }",
    ),
    document(
        "get-query-results",
        r#"{"results":[$records],"status":"Complete"}"#,
        "\n[{\"field\":\"@logStream\",\"value\":\"$host\"},\n{\"field\":\"@message\",\n\"value\":$json},\n{\"field\":\"@ptr\",\"value\":\"x\"}]",
    ),
];

impl Exporter {
    pub(crate) fn write(&self, entries: &[Entry]) -> String {
        let record = |Entry { host, at, line }: &Entry| {
            let values = [
                ("$object", if line.starts_with('{') { "$line" } else { "$json" }.into()),
                ("$host", host.clone()),
                ("$iso", iso(*at)),
                ("$clock", iso(*at)[11..19].into()),
                ("$milli", iso(*at)[20..23].into()),
                ("$ms", (1_709_632_800_000 + at).to_string()),
                ("$json", format!("{line:?}")),
                ("$csv", format!("\"{}\"", line.replace('"', "\"\""))),
                ("$line", line.clone()),
            ];
            values.iter().fold(self.record.to_owned(), |text, (name, value)| text.replace(name, value))
        };
        self.frame.replace("$records", &entries.iter().map(record).collect::<Vec<_>>().join(self.separator))
    }
}

pub(crate) fn iso(at: u64) -> String {
    format!("2024-03-05T10:{:02}:{:02}.{:03}Z", at / 60_000, at / 1000 % 60, at % 1000)
}

/// Breaks the lines as a terminal does, which also drops the blanks at their ends.
pub(crate) fn wrapped(text: &str, width: usize) -> String {
    let pieces = text.lines().flat_map(|line| line.as_bytes().chunks(width));
    pieces.map(|piece| String::from_utf8_lossy(piece).trim_end().to_owned() + "\n").collect()
}

/// Cuts the lines as a pager does, which ends them with `mark`.
pub(crate) fn cut(text: &str, width: usize, mark: &str) -> String {
    let line = |line: &str| {
        if line.len() > width {
            format!("{}{mark}\n", &line[..width - mark.len()])
        } else {
            format!("{line}\n")
        }
    };
    text.lines().map(line).collect()
}
