-- True for a component that the build which started last neither declares, replaces nor retires; see BuildHistory.
ALTER TABLE world_content ADD COLUMN IF NOT EXISTS is_abandoned BOOL;

-- True if the ids of named entities are derived from canonical names. Null for a world that had named types before release 2.0.
ALTER TABLE world_settings ADD COLUMN IF NOT EXISTS has_canonical_names BOOL;
