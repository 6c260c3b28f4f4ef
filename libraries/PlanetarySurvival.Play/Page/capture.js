// An audio worklet that posts its input in blocks of 20 ms.
const { AudioWorkletProcessor, registerProcessor } = /** @type {any} */ (globalThis);
const BLOCK_SAMPLES = 960;

registerProcessor('capture', class extends AudioWorkletProcessor {
  block = new Float32Array(BLOCK_SAMPLES);
  length = 0;

  process([[samples]]) {
    for (const sample of samples ?? []) {
      this.block[this.length++] = sample;
      if (this.length < BLOCK_SAMPLES) continue;
      this.port.postMessage(this.block);
      this.length = 0;
    }
    return true;
  }
});
