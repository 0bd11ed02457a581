declare module 'virtual:kubernetes-descriptions' {
  /** The URL of the JSON file with the descriptions of Kubernetes' fields. */
  const url: string
  export default url
}
