-- When the entity needs its region to be active, in milliseconds since 1970; null if never. See EntityRecord.DueAt.
ALTER TABLE region_lumps ADD COLUMN IF NOT EXISTS due_at INT8;

CREATE INDEX IF NOT EXISTS region_lumps_due_at ON region_lumps (due_at);

-- Each region with a pending message is woken once, and then writes the true times. The bytes are Item and Motion; see EntityFormat.
UPDATE region_lumps SET due_at = 0
WHERE substring(encode(state, 'hex'), 17, 2) = '00' AND substring(encode(state, 'hex'), 185, 2) = '04' AND due_at IS NULL;

-- The level of the game API of the server that recorded the entry; null for release 1.2 and before. See MeshBuilds.
ALTER TABLE world_content ADD COLUMN IF NOT EXISTS api_level INT4;
