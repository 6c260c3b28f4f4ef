-- The world's time as a leader last saved it, and the database's time at that moment. set_back_at is when that clock last jumped back.
CREATE TABLE IF NOT EXISTS world_clock (
    id INT4 NOT NULL PRIMARY KEY,
    world_at TIMESTAMPTZ NOT NULL,
    settled_at TIMESTAMPTZ NOT NULL,
    saved_at TIMESTAMPTZ NOT NULL,
    set_back_at TIMESTAMPTZ
);
-- An existing world ran at least until its last change of owner.
INSERT INTO world_clock (id, world_at, settled_at, saved_at)
SELECT 1, updated_at, updated_at, updated_at FROM region_fences ORDER BY updated_at DESC LIMIT 1
ON CONFLICT (id) DO NOTHING;
