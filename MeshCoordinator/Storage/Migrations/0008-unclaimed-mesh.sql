-- Earlier releases never compared the mesh's id, so it may be that of a log that is long gone. The first leader claims the row.
UPDATE mesh_generation SET mesh = '00000000-0000-0000-0000-000000000000' WHERE id = 1;
