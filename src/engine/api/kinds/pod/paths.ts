import { type FieldError, invalid, type Path } from '../../machinery/field'

/**
 * Checks that a file path has no `..` segment (`validatePathNoBacksteps`). Returns true if valid.
 */
export function checkNoBacksteps(target: string, path: Path, errors: FieldError[]): boolean {
  if (!target.includes('..') || !target.split('/').includes('..')) return true
  errors.push(invalid(path, target, "must not contain '..'"))
  return false
}

/** Checks that a file path is relative and has no `..` segment (`validateLocalDescendingPath`). */
export function checkLocalDescendingPath(target: string, path: Path, errors: FieldError[]): void {
  if (target.startsWith('/')) errors.push(invalid(path, target, 'must be a relative path'))
  checkNoBacksteps(target, path, errors)
}

/**
 * Checks that a file path is relative, has no `..` segment and doesn't start with `..`, a prefix
 * that the kubelet reserves in volumes (`validateLocalNonReservedPath`).
 */
export function checkLocalNonReservedPath(target: string, path: Path, errors: FieldError[]): void {
  checkLocalDescendingPath(target, path, errors)
  if (target.startsWith('..') && !target.startsWith('../')) {
    errors.push(invalid(path, target, "must not start with '..'"))
  }
}
