declare module 'virtual:kubernetes-descriptions' {
  /** Where the file with the descriptions of Kubernetes' fields is. */
  const address: string
  export default address
}
