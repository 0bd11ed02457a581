export { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
