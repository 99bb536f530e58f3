// Files that the home page loads later or never: engines, other pages with their style sheets, the
// service worker, rare letters, the licences, the search, the editor, and files for other sites or for use from a disk.
const LATER = /\.css$|-more\.woff2$|[\\/](404\.html|editor-|embed\.|interleave\.html|split_|chunk_|sw\.js|licences\.txt|search\.js|pages\.js|(course|docs|glossary|lessons|scenarios|systems|thumbnails)[\\/])/;

/** Returns true if a first visit does not wait for the file at this path of a built page. */
export const isLater = (path) => LATER.test(path);
