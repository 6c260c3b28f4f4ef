-- Players' reports of other players. Game servers delete them after Reports:KeepFor.
CREATE TABLE IF NOT EXISTS player_reports (
    id INT8 PRIMARY KEY,
    reporter INT8 NOT NULL,
    -- Chosen by the client, which repeats it until it has an answer.
    request INT8 NOT NULL,
    reported INT8 NOT NULL,
    reason TEXT NOT NULL,
    at TIMESTAMPTZ NOT NULL,
    UNIQUE (reporter, request)
);
CREATE INDEX IF NOT EXISTS player_reports_at ON player_reports (at);
CREATE INDEX IF NOT EXISTS player_reports_reported ON player_reports (reported, at);

-- The chat that the reporter had received, as the servers sent it.
CREATE TABLE IF NOT EXISTS player_report_lines (
    report INT8 NOT NULL REFERENCES player_reports (id) ON DELETE CASCADE,
    number INT4 NOT NULL,
    speaker INT8 NOT NULL,
    said TEXT NOT NULL,
    at TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (report, number)
);
CREATE INDEX IF NOT EXISTS player_report_lines_speaker ON player_report_lines (speaker);
