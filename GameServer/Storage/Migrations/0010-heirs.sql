-- The in-sync replica whose journal of the next epoch recovery must ask for; see Heir. Older builds do not write these columns, so they
-- only count while heir_epoch equals epoch.
ALTER TABLE region_journals ADD COLUMN IF NOT EXISTS heir_server TEXT;
ALTER TABLE region_journals ADD COLUMN IF NOT EXISTS heir_incarnation UUID;
ALTER TABLE region_journals ADD COLUMN IF NOT EXISTS heir_epoch INT8;
