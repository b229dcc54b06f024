// Lets scripts import style sheets, which esbuild bundles or, with { type: 'text' }, provides as text.

declare module '*.css' {
  const text: string;
  export default text;
}
