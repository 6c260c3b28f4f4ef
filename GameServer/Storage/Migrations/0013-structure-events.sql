-- Who built, emptied, dismantled or destroyed a structure; see StructureEvent. Only operators and exports read it.
CREATE TABLE IF NOT EXISTS structure_events (
    id UUID PRIMARY KEY,
    -- Null once the player has been deleted.
    player INT8,
    epoch INT8 NOT NULL,
    input INT8 NOT NULL,
    -- See StructureEventKind.
    kind INT4 NOT NULL,
    owner INT8 NOT NULL,
    structure INT8 NOT NULL,
    structure_type INT4 NOT NULL,
    -- Metres from the planet's centre.
    x FLOAT8 NOT NULL,
    y FLOAT8 NOT NULL,
    z FLOAT8 NOT NULL,
    -- In the format of players.inventory.
    items BYTEA NOT NULL,
    at TIMESTAMPTZ NOT NULL,
    UNIQUE (player, epoch, input)
);
CREATE INDEX IF NOT EXISTS structure_events_at ON structure_events (at);
CREATE INDEX IF NOT EXISTS structure_events_owner ON structure_events (owner, at);
CREATE INDEX IF NOT EXISTS structure_events_place ON structure_events (x, y, z);
