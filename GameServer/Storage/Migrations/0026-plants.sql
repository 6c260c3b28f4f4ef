-- The kinds of plants that grow in the world: bit i is the plant with the number i. Null for none. Bits are only ever added.
ALTER TABLE world_settings ADD COLUMN IF NOT EXISTS plants INT8;

-- The kinds of plants that a server's build knows, and their names in the same order.
ALTER TABLE server_games ADD COLUMN IF NOT EXISTS plant_numbers INT4[];
ALTER TABLE server_games ADD COLUMN IF NOT EXISTS plant_names TEXT[];
