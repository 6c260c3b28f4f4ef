-- The epoch (8) and the Flight of a player who was saved in the air. Earlier releases do not clear it, so it counts only in that epoch.
ALTER TABLE players ADD COLUMN IF NOT EXISTS flight BYTEA;

-- Every release saves a change by replacing the row, so this is when it last changed. Older rows count from this migration.
ALTER TABLE region_lumps ADD COLUMN IF NOT EXISTS saved_at TIMESTAMPTZ NOT NULL DEFAULT now();

CREATE INDEX IF NOT EXISTS removal_orders_at ON removal_orders (ordered_at);

-- The grants of deleted players, so that a repeated call does not reach the next holder of the name; see RetiredMail.
CREATE TABLE IF NOT EXISTS retired_mail (
    hash BYTEA PRIMARY KEY
);
