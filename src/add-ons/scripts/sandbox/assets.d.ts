declare module '*/guest.js?raw' {
  const source: string
  export default source
}

declare module '*/wasm?url&inline' {
  const dataUrl: string
  export default dataUrl
}
