/** Longer texts are nothing that somebody writes. */
export const editedMax = 512 * 1024

/** Files of the home folder that the page keeps as tabs of its editor: manifests and Dockerfiles. */
export const isShared = (name: string) => /^[^./][^/]*\.(ya?ml|json)$|^Dockerfile[^/]*$/.test(name)
