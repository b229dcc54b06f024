// Go's WebAssembly support script. site/build resolves this module to the copy in GOROOT.

declare module 'wasm_exec';
