-- A player's components, bag and mailbox cursor; see PlayerGameState. Null for a player who has none.
ALTER TABLE players ADD COLUMN IF NOT EXISTS extension BYTEA;

-- The number of the last mail whose items the row contains.
ALTER TABLE players ADD COLUMN IF NOT EXISTS mail_number INT8;

-- The name of the game that the world runs; null until one is activated.
ALTER TABLE world_settings ADD COLUMN IF NOT EXISTS game TEXT;

-- Fingerprints of the content and schema of each build of the game that has run. Such a build may start again, although it lacks newer content.
CREATE TABLE IF NOT EXISTS game_builds (
    fingerprint TEXT PRIMARY KEY
);

-- What the newest process of each game server could run. An activation compares it with the servers that the coordinators list.
CREATE TABLE IF NOT EXISTS server_games (
    server TEXT PRIMARY KEY,
    incarnation UUID NOT NULL,
    -- Null if it was built without a game.
    game TEXT,
    -- Why that game does not fit this world; null if it does.
    conflict TEXT
);

-- Items that shops and operators have granted. Rows stay after delivery, so that a repeated key grants nothing.
CREATE TABLE IF NOT EXISTS player_mail (
    player INT8 NOT NULL,
    -- Rises with each mail to the player, and is never used twice, even after a restore.
    number INT8 NOT NULL,
    mail_key TEXT NOT NULL,
    -- See Stock.
    items BYTEA NOT NULL,
    sent_at TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (player, number),
    UNIQUE (player, mail_key)
);
