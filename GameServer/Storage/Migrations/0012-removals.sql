-- Who dropped an item drop. Null for structures, for a region's initial drops, and in rows that an earlier release wrote.
ALTER TABLE region_lumps ADD COLUMN IF NOT EXISTS dropped_by INT8;

-- Item drops and structures that an operator has ordered to be removed. An order names no region, because an item drop may move.
CREATE TABLE IF NOT EXISTS removal_orders (
    lump INT8 PRIMARY KEY,
    ordered_at TIMESTAMPTZ NOT NULL
);
