export { isSystemNamespace } from '../../lab/system-namespaces'
