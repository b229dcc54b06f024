// Lets page entry points import style sheets, which esbuild bundles.

declare module '*.css';
