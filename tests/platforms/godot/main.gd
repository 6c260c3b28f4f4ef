# Draws the meshes that bridge.cpp gets from the C library, with back faces culled, and saves one picture.
extends Spatial

enum { END, ADDED, REMOVED, COMPLETE }
const COLOURS = ["8a8782", "cdb981", "5d7a3a", "8f5a44", "2b2b2e", "b0703c", "d6e8f2", "a9b2bd"]

var bridge = GDNative.new()
var meshes = {}
var ground = SpatialMaterial.new()


func _ready():
    var settings = ConfigFile.new()
    settings.set_value("entry", "X11.64", OS.get_environment("BRIDGE") + ".so")
    settings.set_value("dependencies", "X11.64", [])
    var library = GDNativeLibrary.new()
    library.config_file = settings
    bridge.library = library
    bridge.initialize()
    ground.vertex_color_use_as_albedo = true


func _process(_delta):
    bridge.call_native("standard_varcall", "frame", [])
    var file = File.new()
    file.open(OS.get_environment("BRIDGE") + ".frame", File.READ)
    var kind = file.get_32()
    while kind != END:
        match kind:
            ADDED:
                add_mesh(file)
            REMOVED:
                var number = file.get_32()
                meshes[number].queue_free()
                meshes.erase(number)
            COMPLETE:
                set_process(false)
                take_picture(read_vector(file), read_vector(file))
        kind = file.get_32()


func add_mesh(file):
    var node = MeshInstance.new()
    meshes[file.get_32()] = node
    node.translation = read_vector(file)
    var surface = SurfaceTool.new()
    surface.begin(Mesh.PRIMITIVE_TRIANGLES)
    for _i in file.get_32():
        var position = read_vector(file)
        surface.add_normal(read_vector(file))
        surface.add_color(Color(COLOURS[file.get_32() % COLOURS.size()]))
        surface.add_vertex(position)
    for _i in file.get_32():
        surface.add_index(file.get_32())
    node.mesh = surface.commit(null, 0)
    node.material_override = ground
    node.visible = false
    add_child(node)


func take_picture(feet, hole):
    var camera = Camera.new()
    camera.far = 4000
    camera.near = 0.5
    camera.environment = Environment.new()
    camera.environment.background_mode = Environment.BG_SKY
    var sky = ProceduralSky.new()
    sky.ground_horizon_color = sky.sky_horizon_color
    sky.ground_bottom_color = sky.sky_horizon_color
    camera.environment.background_sky = sky
    camera.environment.ambient_light_energy = 0.3
    add_child(camera)
    camera.look_at_from_position(feet + Vector3(0, 5, 6), hole + Vector3(0, 3, 0), Vector3.UP)
    var sun = DirectionalLight.new()
    sun.rotation_degrees = Vector3(-35, 60, 0)
    add_child(sun)
    for node in meshes.values():
        node.visible = true

    for _i in 5:
        yield(VisualServer, "frame_post_draw")
    var picture = get_viewport().get_texture().get_data()
    picture.flip_y()
    picture.save_png(OS.get_environment("PICTURE"))
    print("Drew ", meshes.size(), " meshes.")
    bridge.terminate()
    get_tree().quit()


func read_vector(file):
    return Vector3(file.get_float(), file.get_float(), file.get_float())
