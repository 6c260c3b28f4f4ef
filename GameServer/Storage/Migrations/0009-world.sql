-- What the world was created with: one row, written by the first game server that finds none. Services refuse to start with other values.
CREATE TABLE IF NOT EXISTS world_settings (
    id INT4 PRIMARY KEY CHECK (id = 1),
    -- Planet:Seed, an unsigned 64-bit number.
    seed NUMERIC NOT NULL,
    radius_metres INT4 NOT NULL,
    -- See Planet.GeneratorVersion.
    generator_version INT4 NOT NULL,
    -- The version of all binary columns; see WorldCheck.FormatVersion.
    format_version INT4 NOT NULL
);

-- Every item, structure, recipe and technology that a game server of this world has known. Stored rows refer to them by number.
CREATE TABLE IF NOT EXISTS world_content (
    kind TEXT NOT NULL,
    number INT4 NOT NULL,
    name TEXT NOT NULL,
    PRIMARY KEY (kind, number)
);
