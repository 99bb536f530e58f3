// stops: read-only
Error.prepareStackTrace = (_, frames) => frames;
