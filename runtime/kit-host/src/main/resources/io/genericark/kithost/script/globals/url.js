// URL and URLSearchParams.
(runtime) =>
  runtime.part('library').defined('url-search-params', 'url', 'url.can-parse', 'url.parse', 'url.to-json');
