// The player's own voice. The browser records nothing until the player turns the microphone on, and silence is not sent.
import { $, addLine, write } from './hud.js';
import { send } from './link.js';
import { OPUS, audio, voiceStream } from './voices.js';

// Speech is what is louder than this root mean square, and what follows it shortly.
const SPEECH_LEVEL = 0.006;
const SPEECH_TAIL_MICROSECONDS = 400_000;

// By the names of getUserMedia's errors.
const PROBLEMS = {
  NotAllowedError: 'the browser does not allow it. Allow it in the settings beside the address, then press N.',
  NotFoundError: 'none is connected. Connect one, then press N.',
  NotReadableError: 'another program uses it. Close that, then press N.',
};

let stop, isStarting;

export const isMicrophoneOn = () => stop !== undefined;

export async function toggleMicrophone() {
  if (stop) return turnOff();
  if (!('AudioEncoder' in window)) return addLine('This browser has no WebCodecs. Use a current one to talk.');
  if (!voiceStream) return addLine('This game has no voice. It needs a stream: game.Stream(1, 2000, 30, 4).');
  if (isStarting) return;

  isStarting = true;
  try {
    stop = await record(voiceStream);
  } catch (problem) {
    addLine(`The microphone did not start: ${PROBLEMS[problem.name] ?? problem.message}`);
  }
  isStarting = false;
  show();
}

function turnOff() {
  stop?.();
  stop = undefined;
  show();
}

function show() {
  write('microphone', stop ? 'Microphone on' : 'Microphone off');
  $('microphone').ariaPressed = String(isMicrophoneOn());
}

// Returns the function that ends the recording.
async function record({ bytesPerSecond, framesPerSecond }) {
  let [timestamp, speaksUntil] = [0, 0];
  const encoder = new AudioEncoder({
    output: chunk => {
      const frame = new Uint8Array(chunk.byteLength);
      chunk.copyTo(frame);
      if (chunk.timestamp < speaksUntil) send('voice', { frame: btoa(String.fromCharCode(...frame)) });
    },
    error: problem => {
      addLine(`The microphone has stopped: ${problem.message} Press N to turn it on again.`);
      turnOff();
    },
  });
  encoder.configure({ ...OPUS, bitrate: 8 * bytesPerSecond, bitrateMode: 'constant', opus: { frameDuration: 1e6 / framesPerSecond } });

  await audio.audioWorklet.addModule('capture.js');
  const media = await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: true } });
  const source = audio.createMediaStreamSource(media);
  const capture = new AudioWorkletNode(audio, 'capture', { numberOfOutputs: 0, channelCount: 1, channelCountMode: 'explicit' });
  capture.port.onmessage = ({ data }) => {
    if (Math.hypot(...data) > SPEECH_LEVEL * Math.sqrt(data.length)) speaksUntil = timestamp + SPEECH_TAIL_MICROSECONDS;
    const block = new AudioData({ ...OPUS, format: 'f32', numberOfFrames: data.length, timestamp, data });
    timestamp += block.duration;
    encoder.encode(block);
    block.close();
  };
  source.connect(capture);
  media.getTracks()[0].onended = turnOff;

  return () => {
    media.getTracks().forEach(track => track.stop());
    source.disconnect();
    capture.port.onmessage = null;
    if (encoder.state !== 'closed') encoder.close();
  };
}
