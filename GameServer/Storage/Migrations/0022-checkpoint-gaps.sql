-- The last entry of a neighbour that a region has saved without (rule C1). Until region_journals includes that entry, or the neighbour's
-- journal is forfeited, the database is no consistent cut, and a backup is marked.
CREATE TABLE IF NOT EXISTS checkpoint_gaps (
    region INT8 NOT NULL,
    neighbour INT8 NOT NULL,
    epoch INT8 NOT NULL,
    number INT8 NOT NULL,
    marked_at TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (region, neighbour)
);
