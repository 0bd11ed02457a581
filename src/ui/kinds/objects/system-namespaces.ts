export { isSystemNamespace } from '../../../lab/spec/system-namespaces'
