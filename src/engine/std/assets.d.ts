// Vite's imports of files, for the directories that compile without its types.
declare module '*?raw' {
  const source: string
  export default source
}

declare module '*.md?example' {
  const summary: { readonly title: string; readonly watch: string; readonly yaml: string }
  export default summary
}

declare module '*/wasm?url&inline' {
  const dataUrl: string
  export default dataUrl
}
