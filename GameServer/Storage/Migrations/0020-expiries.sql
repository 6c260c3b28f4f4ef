-- The running time at which a lifetime or a waiting message ends, in milliseconds since 1970; due_at goes by the world's time.
-- Earlier releases put both into due_at. Such a row wakes its region once too early, and is then saved again.
ALTER TABLE region_lumps ADD COLUMN IF NOT EXISTS expires_at INT8;
CREATE INDEX IF NOT EXISTS region_lumps_expires_at ON region_lumps (expires_at);
