-- A structure's owner: the 8 bytes at offset 88 of its state, in hex. Null unless the byte Item is that of a structure; see EntityFormat.
ALTER TABLE region_lumps ADD COLUMN IF NOT EXISTS built_by TEXT;

UPDATE region_lumps SET built_by = substring(encode(state, 'hex'), 177, 16)
WHERE substring(encode(state, 'hex'), 17, 2) >= '20' AND built_by IS NULL;

CREATE INDEX IF NOT EXISTS region_lumps_built_by ON region_lumps (built_by);

CREATE INDEX IF NOT EXISTS region_lumps_dropped_by ON region_lumps (dropped_by);

-- With the region in the index, a backlog of deadlines is read without its rows.
CREATE INDEX IF NOT EXISTS region_lumps_due_cells ON region_lumps (due_at, region);

CREATE INDEX IF NOT EXISTS region_lumps_expiring_cells ON region_lumps (expires_at, region);

DROP INDEX IF EXISTS region_lumps_due_at;

DROP INDEX IF EXISTS region_lumps_expires_at;

-- Where the body was stored when its removal was ordered. There is no index on region_lumps.lump alone: checkpoints would use it, and
-- on PostgreSQL the predicate locks on its pages would make those of different regions conflict.
ALTER TABLE removal_orders ADD COLUMN IF NOT EXISTS region INT8;

UPDATE removal_orders SET region = l.region FROM region_lumps AS l WHERE l.lump = removal_orders.lump AND removal_orders.region IS NULL;
