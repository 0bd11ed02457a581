export const pages: string[]
