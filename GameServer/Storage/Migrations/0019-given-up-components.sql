-- True for a component that a build of the game has replaced or retired. An earlier build must not use it any more; see ComponentChanges.
ALTER TABLE world_content ADD COLUMN IF NOT EXISTS is_given_up BOOL;
