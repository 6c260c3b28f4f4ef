// Sky, haze and sea. Their colours are display values, as is the fog that three.js adds after tone mapping.
import * as THREE from './three.module.js';
import { distances } from './quality.js';
import { camera, horizon, scene, shared, sharedGlsl } from './stage.js';

const AIR = new THREE.FogExp2(0xc4d6e8, 1.8 / distances.viewMetres);
const UNDERWATER = new THREE.FogExp2(0x1d5f7a, 0.06);
scene.fog = AIR;

const surface = (fragment, options) => new THREE.ShaderMaterial({
  ...options,
  fog: true,
  depthWrite: false,
  uniforms: { ...shared, ...THREE.UniformsUtils.clone(THREE.UniformsLib.fog) },
  vertexShader: `
    varying vec3 place;
    void main() {
      place = (modelMatrix * vec4(position, 1)).xyz;
      gl_Position = projectionMatrix * modelViewMatrix * vec4(position, 1);
    }`,
  fragmentShader: `${sharedGlsl}
    uniform vec3 fogColor;
    uniform float fogDensity;
    varying vec3 place;
    vec3 air(vec3 way) {
      float height = max(dot(way, up), 0.), glow = max(dot(way, sun), 0.);
      return mix(fogColor, vec3(.24, .47, .83), 1. - pow(1. - min(height, 1.), 3.5))
        + vec3(.3, .22, .1) * pow(glow, 8.) * smoothstep(0., .2, height) + vec3(1, .9, .7) * pow(glow, 900.);
    }
    void main() {
      vec3 way = normalize(place - cameraPosition);
      ${fragment}
    }`,
});

const sky = new THREE.Mesh(new THREE.SphereGeometry(4500), surface(`
  float height = max(dot(way, up), 0.);
  vec3 at = 1.5 * way / (height + .14) + seconds * .006;
  float cloud = .85 * layers(at) + .15 * layers(at * 6.1), shade = smoothstep(.5, .8, layers(at + .25 * sun));
  float cover = .92 * smoothstep(.52, .72, cloud) * smoothstep(.01, .2, height);
  gl_FragColor = vec4(mix(air(way), mix(vec3(1, .99, .97), vec3(.76, .8, .87), shade), cover), 1);`, { side: THREE.BackSide }));
sky.renderOrder = 1; // last, so that terrain hides most of it
horizon.add(sky);

const sea = new THREE.Mesh(new THREE.BufferGeometry(), surface(`
  float metres = distance(place, cameraPosition);
  vec3 at = place * .7 + seconds * .4, waves = vec3(layers(at), layers(at + 7.), layers(at + 17.)) - .5;
  vec3 mirrored = reflect(way, normalize(normalize(place - centre) + waves * .35 / (1. + metres * .01)));
  float fresnel = pow(1. - abs(dot(way, up)), 5.);
  vec3 colour = mix(vec3(.07, .33, .47), air(mirrored), .1 + .55 * fresnel);
  gl_FragColor = vec4(mix(colour, fogColor, 1. - exp(-pow(fogDensity * metres, 2.))), .72 + .28 * fresnel);`, { side: THREE.DoubleSide, transparent: true }));
sea.renderOrder = -1;
horizon.add(sea);

export function updateSky() {
  const [centre, water] = [shared.centre.value, shared.water.value];
  sea.visible = water > 0;
  if (sea.visible && sea.geometry.parameters?.radius !== water) {
    sea.geometry.dispose();
    sea.geometry = new THREE.SphereGeometry(water, 48, 64, 0, 2 * Math.PI, 0, distances.viewMetres / water);
  }

  sea.position.y = -horizon.position.distanceTo(centre);
  scene.fog = camera.getWorldPosition(new THREE.Vector3()).distanceTo(centre) < water ? UNDERWATER : AIR;
  scene.background = scene.fog.color;
  sky.visible = scene.fog === AIR;
}
