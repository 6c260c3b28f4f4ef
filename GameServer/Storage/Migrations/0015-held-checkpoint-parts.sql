-- The body of a held checkpoint that is too large for one message. Its row in held_checkpoints then has an empty body.
CREATE TABLE IF NOT EXISTS held_checkpoint_parts (
    region INT8 NOT NULL,
    epoch INT8 NOT NULL,
    number INT8 NOT NULL,
    part INT4 NOT NULL,
    body BYTEA NOT NULL,
    PRIMARY KEY (region, epoch, number, part)
);
