/* The terrain and player movement of Planetary Survival, with results bit-identical to the server's.
   docs/protocol.md defines region, chunk, body, input and delta, and their wire formats.
   A planet is not thread-safe. Functions that return an int return 1 on success, or 0 if an argument is invalid, in which case nothing has changed. */
#ifndef PLANET_H
#define PLANET_H

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef struct planet planet;

/* Creates a planet from the PlanetSeed and PlanetRadius of the Welcome message. Returns NULL unless the radius is 1,000 to 1,000,000 m. */
planet *planet_open(uint64_t seed, uint32_t radius_metres);
void planet_close(planet *planet);

/* Applies one input (1/90 s). body is a PlayerBody (28 bytes) relative to the region's origin, updated in place; input is a PlayerInput (7 or 24 bytes).
   An action in the input is ignored; the server applies it. inventory (32 counts, indexed by item) receives the gathered items, and progress
   (two values: Experience and Technologies) the experience. */
int planet_step(planet *planet, uint64_t region, uint8_t *body, uint32_t *inventory, uint64_t *progress, const uint8_t *input, uint32_t input_bytes);

/* Applies terrain edits: the Chunk, Change and Delta fields of a GroundDelta message. Also returns 0 at the limit of stored edits. */
int planet_edit(planet *planet, uint64_t chunk, int change, const uint8_t *delta, uint32_t delta_bytes);

/* Adds a structure that players collide with: a box in a snapshot whose item is 32 or higher. Pass its id, item, position (steps of 2 mm) and packed
   rotation exactly as in the snapshot. Also returns 0 if it is already there. Call planet_clear when it vanishes. */
int planet_build(planet *planet, uint64_t id, uint8_t item, int32_t x, int32_t y, int32_t z, uint32_t turn);
int planet_clear(planet *planet, uint64_t id);

/* A vertex: the position in 1/1024 m from the chunk's minimum corner, the material, and the outward normal in 1/127. */
typedef struct planet_vertex {
    int16_t x, y, z;
    uint8_t material, zero;
    int8_t normal_x, normal_y, normal_z, zero_too;
} planet_vertex;

/* Builds a chunk's mesh, including edits: three indices per triangle, counterclockwise as seen from the air. Pass the buffer capacities in the counts;
   they receive the mesh's sizes. Returns 0 if the mesh does not fit. An edit can change the meshes of its chunk and of the 26 around it. */
int planet_mesh(planet *planet, uint64_t chunk, planet_vertex *vertices, uint32_t *vertex_count, int32_t *indices, uint32_t *index_count);

#ifdef __cplusplus
}
#endif

#endif
