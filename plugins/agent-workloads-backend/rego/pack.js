/**
 * Sets the memory limit of a WebAssembly module, for which Go has no option, and compresses it.
 * Usage: node pack.js MODULE OUTPUT
 */
const fs = require('node:fs');
const zlib = require('node:zlib');

const MEMORY_SECTION = 5;
/** 4,096 pages of 64 KiB are 256 MiB. */
const MAX_PAGES_LEB128 = [0x80, 0x20];

/** @returns {[value: number, end: number]} */
function readLeb128(/** @type {Buffer} */ bytes, /** @type {number} */ start) {
  let value = 0;
  for (let at = start; ; at += 1) {
    value += (bytes[at] & 0x7f) * 128 ** (at - start);
    if (bytes[at] < 0x80) return [value, at + 1];
  }
}

/** @returns {Buffer} */
function limitMemory(/** @type {Buffer} */ wasm) {
  for (let start = 8; start < wasm.length;) {
    const [size, content] = readLeb128(wasm, start + 1);
    const end = content + size;
    if (wasm[start] === MEMORY_SECTION) {
      // One memory, the flag for "has a maximum", the minimum as it was, and the maximum.
      const limits = [1, 1, ...wasm.subarray(content + 2, end)];
      const section = [...limits, ...MAX_PAGES_LEB128];
      const header = Buffer.of(MEMORY_SECTION, section.length, ...section);
      return Buffer.concat([
        wasm.subarray(0, start),
        header,
        wasm.subarray(end),
      ]);
    }
    start = end;
  }
  throw new Error('The module has no memory section');
}

const [, , input, output] = process.argv;
const limited = limitMemory(fs.readFileSync(input));
const params = {
  [zlib.constants.BROTLI_PARAM_QUALITY]: 9,
  [zlib.constants.BROTLI_PARAM_LGWIN]: 24,
};
fs.writeFileSync(output, zlib.brotliCompressSync(limited, { params }));
