// Finds the address at which the project's files can be read, for the links from the site to its source.

/**
 * Returns the address that `--source` gave, or that of the commit which GitHub Actions is building.
 * It is safe within the quotes of an attribute.
 * @param {Record<string, string | undefined>} env
 * @returns {string | undefined}
 */
export function sourceAddress({ INTERLEAVE_SOURCE, GITHUB_SERVER_URL, GITHUB_REPOSITORY, GITHUB_SHA }) {
  if (INTERLEAVE_SOURCE) return new URL(INTERLEAVE_SOURCE).href.replace(/\/+$/, '');
  if (!GITHUB_SERVER_URL || !GITHUB_REPOSITORY) return undefined;
  return new URL(`${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}/tree/${GITHUB_SHA ?? 'HEAD'}`).href;
}
