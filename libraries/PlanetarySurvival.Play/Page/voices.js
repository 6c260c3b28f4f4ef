// The other players' voices, each from its speaker's head. The program has ordered the frames and sends them when they are due.
import * as THREE from './three.module.js';
import { avatars } from './figures.js';
import { addLine, write } from './hud.js';
import { camera } from './stage.js';

export const OPUS = { codec: 'opus', sampleRate: 48_000, numberOfChannels: 1 };

// Sound is scheduled this far ahead, for the jitter of the page itself. After a long hitch, what would wait longer is left out.
const [LEAD_SECONDS, LEAD_SECONDS_MAX] = [0.04, 0.3];
const [SHOWN_MILLISECONDS, KEPT_MILLISECONDS] = [300, 10_000];

export const audio = new AudioContext({ sampleRate: OPUS.sampleRate });
export const output = new GainNode(audio);
output.connect(audio.destination);

// Browsers play nothing before the first key or click.
for (const event of ['keydown', 'pointerdown']) addEventListener(event, () => audio.resume());

export let voiceStream;
const speakers = new Map();

class Speaker {
  panner = new PannerNode(audio, { panningModel: 'HRTF', distanceModel: 'linear', refDistance: 1, maxDistance: voiceStream.metres + 0.01 });
  decoder = new AudioDecoder({ output: block => this.play(block), error: () => this.end() });
  playsUntil = 0;
  heardAt = 0;
  name = '';
  lastHeader = 0;

  constructor(id) {
    this.id = id;
    this.decoder.configure(OPUS);
    this.panner.connect(output);
  }

  take({ name, head, frame }) {
    const bytes = Uint8Array.from(atob(frame), letter => letter.charCodeAt(0));
    if (bytes.length > 0) Object.assign(this, { name, heardAt: performance.now(), lastHeader: bytes[0] });
    if (head) this.panner.setPosition(head[0], head[1], head[2]);

    // Opus conceals a frame of which it gets only the header.
    const data = bytes.length > 0 ? bytes : Uint8Array.of(this.lastHeader & 0xfc);
    if (audio.state === 'running') this.decoder.decode(new EncodedAudioChunk({ type: 'key', timestamp: 0, data }));
  }

  play(block) {
    const buffer = new AudioBuffer({ length: block.numberOfFrames, sampleRate: block.sampleRate });
    block.copyTo(buffer.getChannelData(0), { planeIndex: 0, format: 'f32-planar' });
    block.close();
    if (this.playsUntil < audio.currentTime) this.playsUntil = audio.currentTime + LEAD_SECONDS;
    if (this.playsUntil > audio.currentTime + LEAD_SECONDS_MAX) return;

    const source = new AudioBufferSourceNode(audio, { buffer });
    source.connect(this.panner);
    source.start(this.playsUntil);
    this.playsUntil += buffer.duration;
  }

  // Also when another client has sent what is no Opus. Its next frame gets a new decoder.
  end() {
    if (this.decoder.state !== 'closed') this.decoder.close();
    this.panner.disconnect();
    speakers.delete(this.id);
  }
}

export function takeVoiceStream({ voice }) {
  voiceStream = 'AudioDecoder' in window ? voice : null;
  if (voice && !voiceStream) addLine('This browser has no WebCodecs, so you cannot talk or hear the others.');
}

export function takeVoice(message) {
  if (!voiceStream || (!message.frame && !speakers.has(message.player))) return;
  if (!speakers.has(message.player)) speakers.set(message.player, new Speaker(message.player));
  speakers.get(message.player).take(message);
}

export function showVoices() {
  const [place, forward] = [camera.getWorldPosition(new THREE.Vector3()), camera.getWorldDirection(new THREE.Vector3())];
  const up = new THREE.Vector3(0, 1, 0).transformDirection(camera.matrixWorld);
  audio.listener.setPosition(place.x, place.y, place.z);
  audio.listener.setOrientation(forward.x, forward.y, forward.z, up.x, up.y, up.z);

  const names = [];
  for (const speaker of speakers.values()) {
    const silence = performance.now() - speaker.heardAt;
    avatars.get(speaker.id)?.label?.material.color.set(silence < SHOWN_MILLISECONDS ? '#7dff9a' : '#ffffff');
    if (silence < SHOWN_MILLISECONDS) names.push(speaker.name ?? 'a player');
    if (silence > KEPT_MILLISECONDS) speaker.end();
  }
  write('voices', names.length > 0 ? `Speaking: ${names.sort().join(', ')}` : '');
}
