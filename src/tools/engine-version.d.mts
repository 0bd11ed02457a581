export function defineBuild(scope: string): { [name: string]: string }
