-- Messages and timers that wait outside of any region (rule G11).
CREATE TABLE IF NOT EXISTS parcels (
    id INT8 PRIMARY KEY,
    -- The player or entity whose region may claim it before it is due.
    recipient INT8,
    -- From the running time due_at (milliseconds) on, it belongs to the region around cell. The largest one there is home.
    home INT8,
    cell INT8,
    due_at INT8,
    -- As in region_lumps. Null once it is collected.
    state BYTEA,
    -- The cell whose row in region_lumps could deposit it again. A collected row stays until that one is gone.
    source INT8 NOT NULL,
    collected_at TIMESTAMPTZ
);

CREATE INDEX IF NOT EXISTS parcels_recipient ON parcels (recipient, due_at);

CREATE INDEX IF NOT EXISTS parcels_home ON parcels (home, due_at);

CREATE INDEX IF NOT EXISTS parcels_due_cells ON parcels (due_at, cell);

CREATE INDEX IF NOT EXISTS parcels_collected_at ON parcels (collected_at);
